package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.maven.execution.AbstractExecutionListener;
import org.apache.maven.execution.DefaultMavenExecutionRequest;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.MavenExecutionRequest;
import org.junit.jupiter.api.Test;

final class BuildEndTest {

  @Test
  void actionsRunLatestFirstBeforeMavenTellsTheResult() {
    List<String> done = new ArrayList<>();
    MavenExecutionRequest build = new DefaultMavenExecutionRequest();
    build.setExecutionListener(
        new AbstractExecutionListener() {
          @Override
          public void sessionEnded(ExecutionEvent event) {
            done.add("result");
          }
        });
    BuildEnd end = new BuildEnd(new ConcurrentHashMap<>(), build);
    end.add(() -> done.add("first"));
    end.add(() -> end.add(() -> done.add("added at the end")));

    build.getExecutionListener().projectFailed(event(ExecutionEvent.Type.ProjectFailed));
    assertThat(done).isEmpty();

    build.getExecutionListener().sessionEnded(event(ExecutionEvent.Type.SessionEnded));
    assertThat(done).containsExactly("added at the end", "first", "result");
  }

  private static ExecutionEvent event(ExecutionEvent.Type type) {
    return (ExecutionEvent)
        Proxy.newProxyInstance(
            ExecutionEvent.class.getClassLoader(),
            new Class<?>[] {ExecutionEvent.class},
            (proxy, method, arguments) -> type);
  }
}
