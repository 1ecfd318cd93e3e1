package dev.eoslint.oracle.runner;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionTemplate;

/** Creates the objects of a process by their constructors, with Spring's transaction proxies. */
final class Beans {

  private final Host host;
  private final Supplier<Object> kafkaTemplate;
  private final AnnotationTransactionAttributeSource annotations;
  private final JdbcTransactionManager manager;

  Beans(
      Host host, AnnotationTransactionAttributeSource annotations, Supplier<Object> kafkaTemplate) {
    this.host = host;
    this.annotations = annotations;
    this.kafkaTemplate = kafkaTemplate;
    this.manager = new JdbcTransactionManager(host.dataSource());
  }

  Object create(Class<?> type) throws ReflectiveOperationException {
    Constructor<?> constructor = type.getConstructors()[0];
    List<Object> arguments = new ArrayList<>();
    for (Class<?> parameter : constructor.getParameterTypes()) {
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

  private Object dependency(Class<?> type) throws ReflectiveOperationException {
    return switch (type.getSimpleName()) {
      case "Host" -> host;
      case "JdbcTemplate" -> new JdbcTemplate(host.dataSource());
      case "TransactionTemplate" -> new TransactionTemplate(manager);
      case "RestClient" -> host.restClient();
      case "KafkaTemplate" -> kafkaTemplate.get();
      default -> create(type);
    };
  }
}
