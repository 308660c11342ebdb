package io.vertikv.server.feature;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.search.graph.GraphPorts;
import io.vertikv.search.graph.StoreGraphs;
import io.vertikv.search.store.LocalStore;
import java.util.List;

/** The graphs of large vector sets. It gives VSIM and VLINKS, which are commands on data, the graphs of this store. */
public final class VectorGraphsFeature implements NodeFeature, VectorGraphs {
  private final GraphPorts ports;
  private StoreGraphs graphs;

  public VectorGraphsFeature(GraphPorts ports) { this.ports = ports; }

  /** Available once the feature is attached. */
  public StoreGraphs graphs() { return graphs; }

  @Override
  public List<CommandSpec> refine(List<CommandSpec> table) { return DataTypes.withGraphs(table, this); }

  @Override
  public void attach(FrontEnd frontEnd, FeatureHost host) {
    LocalStore store = host.store();
    graphs = new StoreGraphs(new StoreGraphs.Host(store.engine(), key -> store.replicas().regionOf(key) != null,
        store.workers(), store::reportDamage), ports, frontEnd.writeDelays());
    store.replicas().observers().add(graphs);
  }

  @Override
  public void tick() { graphs.everySecond(); }

  @Override
  public boolean has(GraphedValue value) { return graphs.has(value); }

  @Override
  public Candidates nearest(GraphedValue value, float[] direction, int count) {
    return graphs.nearest(value, direction, count);
  }
}
