package io.vertikv.proof.programs;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.run.CacheFolder;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.ShapeOption;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vertikv trial programs}. */
@Command(name = "programs",
    header = "Run BullMQ, Sidekiq, Redisson, psql, Hibernate, Django, Rails and other programs on three nodes.",
    description = "Needs node, npm, mvn, go, ruby, rake, sidekiq, python3 with pip, and psql on the PATH, and the gems pg, railties and activerecord 6.1. Installs the other libraries into ~/.cache/vertikv/programs. Fails if a result is wrong or a program is missing.")
public final class ProgramsCommand extends TrialCommand {
  private static final int NODES = 3;

  @Option(names = "--only", paramLabel = "NAME", split = ",",
      description = "Some of: bullmq, sidekiq, django-channels, redisson, rate-limiter-flexible, node-redis-filters, "
          + "node-redis-json, redis-py-series, node-redis-series, jedis-series, "
          + "redis-py-search, redisvl, redis-om-python, langchain, langgraph, redis-om-node, "
          + "langchain-js, jedis-search, spring-ai, psql, pg, hibernate, django, rails, sqlalchemy, flyway, sequelize, typeorm, knex, "
          + "pgx, asyncpg, asyncpg-listen, jooq, liquibase, drizzle. Default: all.")
  private List<String> only;

  @Option(names = "--redis", paramLabel = "HOST:PORT",
      description = "Use this server instead of starting nodes, for the programs of Redis. They leave keys there.")
  private String redis;

  @Mixin
  private ShapeOption shape;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    check(redis == null || redis.matches(".+:[0-9]{1,5}"), "--redis = " + redis + ": must be host:port");
    List<LibraryProgram> possible = redis == null ? LibraryProgram.ALL : LibraryProgram.OF_REDIS;
    List<LibraryProgram> programs = only == null ? possible : only.stream().map(this::named).toList();
    check(!programs.isEmpty(), "--only: must name a program");
    check(possible.containsAll(programs), "--redis: the programs of SQL need nodes of their own");
    return ScratchFolder.use("vertikv-programs", out, folder -> run(programs, folder, out));
  }

  private boolean run(List<LibraryProgram> programs, Path folder, PrintWriter out)
      throws IOException, InterruptedException {
    ProgramsTrial trial = new ProgramsTrial(CacheFolder.of("programs"), folder, out);
    if (redis != null) return trial.run(programs, List.of(redis), List.of());
    try (
        ChaosCluster cluster = ChaosCluster.of(shape.shape(), NODES, Main.class, folder,
            List.of("--sync", "always", "--sql-read-committed", "true"))) {
      List<String> sql = cluster.serveSql().stream().map(cluster.login()::address).toList();
      cluster.start();
      out.println(NODES + " nodes serve " + cluster.shape());
      return trial.run(programs,
          cluster.nodes().stream().map(node -> cluster.login().address(node.redisPort())).toList(), sql);
    } catch (TrialFailed failed) {
      out.println("FAILED: " + failed.getMessage());
      return false;
    }
  }

  private LibraryProgram named(String name) {
    List<String> names = LibraryProgram.ALL.stream().map(LibraryProgram::name).toList();
    check(names.contains(name), "--only = " + name + ": must be one of " + String.join(", ", names));
    return LibraryProgram.ALL.get(names.indexOf(name));
  }
}
