package io.vertikv.server.feature;

import io.vertikv.resp.admin.copy.JobCommands;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.job.JobHost;
import io.vertikv.transfer.job.JobService;
import java.util.Map;

/** The command JOB, and this node's part in the cluster's jobs. */
public final class JobsFeature implements NodeFeature {
  private final JobService jobs;
  private FeatureHost host;
  /** Between {@link #start} and {@link #stop}. */
  private boolean wanted;
  private boolean started;

  public JobsFeature(JobService jobs) { this.jobs = jobs; }

  @Override
  public Map<String, SessionCommand> sessionCommands() { return JobCommands.code(jobs); }

  @Override
  public void attach(FrontEnd frontEnd, FeatureHost node) {
    host = node;
    jobs.attach(new JobHost(host.loop(), host.regions(), host.isAlone() ? null : host.transport(), host.others(),
        host.reaches(), frontEnd::regionRoutes));
  }

  @Override
  public Map<RequestKind, RequestDispatcher.RequestHandler> handlers() { return jobs.handlers(); }

  /** Once the front end has started, because jobs are its clients. Any thread. */
  public void start() {
    host.loop().execute(() -> {
      wanted = true;
      tick();
    });
  }

  /** Any thread. @param stopped runs on the home loop */
  public void stop(Runnable stopped) {
    host.loop().execute(() -> {
      wanted = false;
      jobs.stop();
      stopped.run();
    });
  }

  @Override
  public void tick() {
    if (!wanted || !host.version().supports(Feature.JOBS)) return;
    if (started) jobs.tick();
    else jobs.start();
    started = true;
  }

  @Override
  public void connected(long store) { if (wanted && started) jobs.connected(store); }
}
