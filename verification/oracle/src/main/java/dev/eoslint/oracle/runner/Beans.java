package dev.eoslint.oracle.runner;

import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.data.repository.Repository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalApplicationListenerMethodAdapter;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionTemplate;

/** Creates the objects of a process by their constructors, with Spring's transaction proxies. */
final class Beans {

  private final Host host;
  private final Supplier<Object> kafkaTemplate;
  private final AnnotationTransactionAttributeSource annotations;
  private final PlatformTransactionManager manager;

  Beans(
      Host host, AnnotationTransactionAttributeSource annotations, Supplier<Object> kafkaTemplate) {
    this.host = host;
    this.annotations = annotations;
    this.kafkaTemplate = kafkaTemplate;
    this.manager =
        host.persistence()
            .map(Persistence::manager)
            .orElseGet(() -> new JdbcTransactionManager(host.dataSource()));
  }

  Object create(Class<?> type) throws ReflectiveOperationException {
    Constructor<?> constructor = type.getConstructors()[0];
    List<Object> arguments = new ArrayList<>();
    for (Parameter parameter : constructor.getParameters()) {
      arguments.add(dependency(parameter));
    }
    Object bean = constructor.newInstance(arguments.toArray());
    if (Arrays.stream(type.getDeclaredMethods())
        .noneMatch(method -> method.isAnnotationPresent(Transactional.class))) {
      return bean;
    }
    ProxyFactory proxies = new ProxyFactory(bean);
    proxies.setProxyTargetClass(true);
    proxies.addAdvice(new TransactionInterceptor((TransactionManager) manager, annotations));
    return proxies.getProxy(type.getClassLoader());
  }

  private Object dependency(Parameter parameter) throws ReflectiveOperationException {
    Class<?> type = parameter.getType();
    if (Repository.class.isAssignableFrom(type)) {
      return host.persistence().orElseThrow().repository(type);
    }
    return switch (type.getSimpleName()) {
      case "Host" -> host;
      case "JdbcTemplate" -> new JdbcTemplate(host.dataSource());
      case "TransactionTemplate" -> new TransactionTemplate(manager);
      case "RestClient" -> host.restClient();
      case "KafkaTemplate" -> kafkaTemplate.get();
      case "ApplicationEventPublisher" -> (ApplicationEventPublisher) this::publish;
      case "Step" -> create(implementation(type, parameter.isAnnotationPresent(Qualifier.class)));
      default -> create(type);
    };
  }

  /** The decorator is the primary bean if there is one, and it qualifies its own delegate. */
  private static Class<?> implementation(Class<?> step, boolean qualified)
      throws ClassNotFoundException {
    try {
      return sibling(step, qualified ? "DefaultStep" : "LoggingStep");
    } catch (ClassNotFoundException e) {
      return sibling(step, "DefaultStep");
    }
  }

  private static Class<?> sibling(Class<?> type, String name) throws ClassNotFoundException {
    return type.getClassLoader().loadClass(type.getPackageName() + "." + name);
  }

  /** Hands an event to Spring's adapter for its observer, which is named after it. */
  private void publish(Object event) {
    try {
      Class<?> type = sibling(event.getClass(), event.getClass().getSimpleName() + "Observer");
      Object observer = create(type);
      new TransactionalApplicationListenerMethodAdapter(
          "observer", type, type.getMethod("on", event.getClass())) {
        @Override
        protected Object getTargetBean() {
          return observer;
        }
      }.onApplicationEvent(new PayloadApplicationEvent<>(this, event));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("No observer for " + event.getClass(), e);
    }
  }
}
