package io.vertikv.proof.clients;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContext;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs a class of client tests twice: at a single node, and at a node of the {@link SharedCluster}. Its constructor takes an {@link Address}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ClassTemplate
@ExtendWith(OnNodeAndCluster.Runs.class)
@ResourceLock(SharedCluster.LOCK)
@interface OnNodeAndCluster {
  /** Of the Redis port, at one of so many nodes. */
  record Address(String host, int port, int nodes) {}

  final class Runs implements ClassTemplateInvocationContextProvider {
    @Override
    public boolean supportsClassTemplate(ExtensionContext context) { return true; }

    @Override
    public Stream<Run> provideClassTemplateInvocationContexts(ExtensionContext context) {
      return Stream.of(new Run("one node", 1, new NodeExtension(), test -> NodeExtension.node(test).port()),
          new Run("a cluster", SharedCluster.NODES, new SharedCluster(),
              test -> SharedCluster.cluster(test).node(0).redisPort()));
    }
  }

  record Run(String name, int nodes, Extension server,
      ToIntFunction<ExtensionContext> port) implements ClassTemplateInvocationContext, ParameterResolver {
    @Override
    public String getDisplayName(int index) { return name; }

    @Override
    public List<Extension> getAdditionalExtensions() { return List.of(server, this); }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == Address.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return new Address("127.0.0.1", port.applyAsInt(context), nodes);
    }
  }
}
