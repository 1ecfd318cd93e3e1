package dev.eoslint.drills;

import java.util.List;

/** Delivers the records twice, as after a crash just before the commit of their offsets. */
final class Redelivery implements Fault {
  @Override
  public void inject(DrillRun run) throws Exception {
    run.send(run.plan.records());
    run.application.start();
    run.catchUp();
    run.stop();
    run.rewind();
    run.application.start();
    run.catchUp();
  }

  @Override
  public List<Caveat> caveats(DrillRun run) {
    return run.application.caveatsOfRestart();
  }
}
