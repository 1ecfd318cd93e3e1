package dev.eoslint.oracle.runner;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Implements the part of a wide interface that the programs use. */
@SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
final class Proxies {

  /** Answers a call. The arguments are never null. */
  interface Handler {
    @Nullable Object handle(Method method, Object[] arguments) throws Throwable;
  }

  private Proxies() {}

  @SuppressWarnings("unchecked") // The class literal of a generic interface is raw.
  static <T> T of(Class<? super T> type, Handler handler) {
    InvocationHandler calls =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "hashCode" -> System.identityHashCode(proxy);
              case "equals" -> proxy == Objects.requireNonNull(arguments)[0];
              case "toString" -> type.getSimpleName();
              default -> handler.handle(method, arguments == null ? new Object[0] : arguments);
            };
    return (T) Proxy.newProxyInstance(Proxies.class.getClassLoader(), new Class<?>[] {type}, calls);
  }

  /** Calls a method, and throws what it throws. */
  static @Nullable Object call(Object target, Method method, Object... arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  /** Returns an error, since the program would take an exception for a failure and handle it. */
  static AssertionError notModelled(Object what) {
    return new AssertionError("Not modeled: " + what);
  }
}
