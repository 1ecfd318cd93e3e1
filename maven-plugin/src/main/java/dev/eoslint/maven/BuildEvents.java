package dev.eoslint.maven;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.maven.execution.AbstractExecutionListener;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.ExecutionListener;
import org.apache.maven.execution.MavenExecutionRequest;

/** Lets a goal hear of what happens in the build after it has run. */
final class BuildEvents {

  private BuildEvents() {}

  /** Calls {@code listener} on each event of this type, before the listeners that Maven has. */
  static void listen(
      MavenExecutionRequest build, ExecutionEvent.Type type, Consumer<ExecutionEvent> listener) {
    synchronized (build) {
      ExecutionListener next =
          Objects.requireNonNullElseGet(
              build.getExecutionListener(), AbstractExecutionListener::new);
      InvocationHandler handler =
          (proxy, method, arguments) -> {
            if (arguments != null
                && arguments[0] instanceof ExecutionEvent event
                && event.getType() == type) {
              listener.accept(event);
            }
            try {
              return method.invoke(next, arguments);
            } catch (InvocationTargetException failure) {
              throw failure.getTargetException();
            }
          };
      // A proxy also passes on the events that later releases of Maven add.
      build.setExecutionListener(
          (ExecutionListener)
              Proxy.newProxyInstance(
                  ExecutionListener.class.getClassLoader(),
                  new Class<?>[] {ExecutionListener.class},
                  handler));
    }
  }
}
