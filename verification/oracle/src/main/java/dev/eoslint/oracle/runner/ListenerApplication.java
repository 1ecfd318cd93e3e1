package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.kafka.annotation.KafkaListenerAnnotationBeanPostProcessor;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerConfigUtils;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.BackOffHandler;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.FailedRecordProcessor;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.support.converter.BatchMessagingMessageConverter;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;

/** Wires a listener as Spring Boot does, and runs Spring's containers on the caller's thread. */
final class ListenerApplication {

  /** Spring sleeps even for a back-off of 0. */
  private static final BackOffHandler NO_SLEEP = Proxies.of(BackOffHandler.class, (m, a) -> null);

  /** It would only watch for a stalled consumer, and resume the partitions of retry topics. */
  private static final TaskScheduler IDLE_SCHEDULER =
      Proxies.of(
          TaskScheduler.class,
          (method, arguments) ->
              Proxies.<ScheduledFuture<?>>of(ScheduledFuture.class, (m, a) -> true));

  private static final Pattern ACK_MODE = Pattern.compile("ack-mode: (\\w+)");

  private final Class<?> type;
  private final Optional<Class<?>> configuration;
  private final boolean transactional;
  private final boolean batch;
  private final ContainerProperties.AckMode ackMode;
  private final ProducerFactory<String, String> producers;
  private final KafkaTemplate<String, String> template;
  private final Queue<Runnable> loops = new ArrayDeque<>();
  private final List<Runnable> resets = new ArrayList<>();
  private final AnnotationTransactionAttributeSource annotations =
      new AnnotationTransactionAttributeSource();
  private List<MessageListenerContainer> containers = List.of();
  private Optional<Host> host = Optional.empty();
  private Optional<Object> listener = Optional.empty();

  ListenerApplication(Class<?> type, Optional<Class<?>> configuration, String settings) {
    this.type = type;
    this.configuration = configuration;
    this.transactional = settings.contains("transaction-id-prefix");
    this.batch = settings.contains("type: batch");
    Matcher mode = ACK_MODE.matcher(settings);
    this.ackMode =
        ContainerProperties.AckMode.valueOf(
            mode.find() ? mode.group(1).toUpperCase(Locale.ROOT) : "BATCH");
    this.producers = SpringClients.producers(this::host, transactional);
    this.template = SpringClients.template(producers, this::host);
  }

  /** Runs until the process ends. */
  void run(Host process) throws ReflectiveOperationException {
    host = Optional.of(process);
    Beans beans = new Beans(process, annotations, () -> template);
    listener = Optional.of(beans.create(type));
    if (containers.isEmpty()) {
      containers = wire(beans);
    }
    Queue<MessageListenerContainer> waiting = new ArrayDeque<>(containers);
    process.life().beforeDrain(() -> runNext(waiting));
    try {
      runNext(waiting);
    } finally {
      containers.forEach(container -> container.stop(() -> {}));
      resets.forEach(Runnable::run);
      producers.reset();
    }
  }

  private Host host() {
    return host.orElseThrow();
  }

  /**
   * Returns the containers in the order in which a record passes them. This costs more than a run,
   * so all processes share them, each with a listener and clients of its own.
   */
  private List<MessageListenerContainer> wire(Beans beans) throws ReflectiveOperationException {
    GenericApplicationContext context = new GenericApplicationContext();
    ConfigurableListableBeanFactory singletons = context.getBeanFactory();
    if (configuration.isPresent()) {
      Object instance = beans.create(configuration.get());
      for (Method method : configuration.get().getMethods()) {
        if (method.isAnnotationPresent(Bean.class)) {
          Object[] arguments =
              method.getParameterCount() == 0 ? new Object[0] : new Object[] {template};
          singletons.registerSingleton(method.getName(), method.invoke(instance, arguments));
        }
      }
    }
    ConcurrentKafkaListenerContainerFactory<String, String> factory = factory();
    if (transactional) {
      factory
          .getContainerProperties()
          .setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
    }
    addHandlers(factory, singletons);
    singletons.registerSingleton("kafkaListenerContainerFactory", factory);
    singletons.registerSingleton("kafkaTemplate", template);
    singletons.registerSingleton("taskScheduler", IDLE_SCHEDULER);
    KafkaListenerEndpointRegistry registry = new KafkaListenerEndpointRegistry();
    context.registerBean(
        KafkaListenerConfigUtils.KAFKA_LISTENER_ENDPOINT_REGISTRY_BEAN_NAME,
        KafkaListenerEndpointRegistry.class,
        () -> registry);
    context.registerBean(
        KafkaListenerAnnotationBeanPostProcessor.class,
        () -> new KafkaListenerAnnotationBeanPostProcessor<String, String>());
    context.registerBean("listener", Object.class, this::currentListener);
    context.refresh();

    return registry.getListenerContainers().stream()
        .sorted(
            Comparator.comparing(
                    (MessageListenerContainer each) -> topicOf(each).equals(Event.DEAD_LETTERS))
                .thenComparing(ListenerApplication::topicOf))
        .toList();
  }

  /** Returns a proxy for the listener of whichever process is running. */
  private Object currentListener() {
    ProxyFactory proxies = new ProxyFactory();
    proxies.setProxyTargetClass(true);
    proxies.setTargetSource(
        new TargetSource() {
          @Override
          public Class<?> getTargetClass() {
            return type;
          }

          @Override
          public Object getTarget() {
            return listener.orElseThrow();
          }
        });
    return proxies.getProxy(type.getClassLoader());
  }

  /** Runs the next container that has input. That of a retry topic waits for the one before it. */
  private void runNext(Queue<MessageListenerContainer> waiting) {
    while (!waiting.isEmpty()) {
      MessageListenerContainer container = waiting.remove();
      if (host().hasRecords(topicOf(container))) {
        container.start();
        loops.remove().run();
        host().life().die();
        throw new Life.Death();
      }
    }
  }

  private static String topicOf(MessageListenerContainer container) {
    return Objects.requireNonNull(container.getContainerProperties().getTopics())[0];
  }

  /** Returns a factory whose containers add their loops to a queue when they start. */
  @SuppressWarnings("FutureReturnValueIgnored") // The container gets the future of its loop.
  private ConcurrentKafkaListenerContainerFactory<String, String> factory() {
    ConcurrentKafkaListenerContainerFactory<String, String> factory =
        new ConcurrentKafkaListenerContainerFactory<>();
    factory.setConsumerFactory(SpringClients.consumers(this::host));
    factory.setAutoStartup(false);
    factory.setBatchListener(batch);
    factory.setRecordMessageConverter(SpringClients.CONVERTER);
    factory.setBatchMessageConverter(new BatchMessagingMessageConverter(SpringClients.CONVERTER));
    ContainerProperties properties = factory.getContainerProperties();
    properties.setAckMode(ackMode);
    properties.setListenerTaskExecutor(
        Proxies.<AsyncTaskExecutor>of(
            AsyncTaskExecutor.class,
            (m, arguments) -> {
              loops.add((Runnable) arguments[0]);
              return new CompletableFuture<Void>();
            }));
    properties.setConsumerStartTimeout(Duration.ZERO);
    properties.setMicrometerEnabled(false);
    properties.setScheduler(IDLE_SCHEDULER);
    return factory;
  }

  /** Sets the program's handlers, or else those that a container would create. */
  @SuppressWarnings("unchecked") // The class literal of a generic interface is raw.
  private void addHandlers(
      ConcurrentKafkaListenerContainerFactory<String, String> factory,
      ConfigurableListableBeanFactory beans) {
    CommonErrorHandler handler = beans.getBeanProvider(CommonErrorHandler.class).getIfUnique();
    if (handler != null || !transactional) {
      factory.setCommonErrorHandler(awake(handler == null ? new DefaultErrorHandler() : handler));
    }
    if (transactional) {
      AfterRollbackProcessor<String, String> processor =
          beans.getBeanProvider(AfterRollbackProcessor.class).getIfUnique();
      factory.setAfterRollbackProcessor(
          awake(
              processor == null ? new DefaultAfterRollbackProcessor<String, String>() : processor));
    }
  }

  private <T> T awake(T handler) {
    if (handler instanceof FailedRecordProcessor processor) {
      resets.add(processor::clearThreadState);
      new DirectFieldAccessor(handler).setPropertyValue("failureTracker.backOffHandler", NO_SLEEP);
    }
    return handler;
  }
}
