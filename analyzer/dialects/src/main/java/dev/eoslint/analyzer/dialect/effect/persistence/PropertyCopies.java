package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import java.util.Map;

/**
 * The libraries that fill an object by reflection. Its fields no longer have the values that they
 * started with, so a test of one can go either way.
 */
public record PropertyCopies(EntityMappings mappings) implements CallObserver {

  /** The position of the argument that is filled. */
  private static final Map<String, Integer> TARGETS =
      Map.of(
          "org.modelmapper.ModelMapper.map", 1,
          "org.springframework.beans.BeanUtils.copyProperties", 1,
          "cn.hutool.core.bean.BeanUtil.copyProperties", 1,
          "org.apache.commons.beanutils.BeanUtils.copyProperties", 0,
          "org.apache.commons.beanutils.BeanUtils.populate", 0,
          "org.apache.commons.beanutils.PropertyUtils.copyProperties", 0,
          "com.fasterxml.jackson.databind.ObjectMapper.updateValue", 0);

  @Override
  public void observe(Invocation call) {
    Integer position = TARGETS.get(call.typeName() + "." + call.method());
    if (position != null) {
      for (int id : call.argumentOrOpaque(position).references()) {
        call.state()
            .object(id, Instance.class)
            .ifPresent(target -> call.state().update(id, filled(target, call)));
      }
    }
  }

  /** The identifier stays as it is: a new entity seldom gets one from what is copied. */
  private Instance filled(Instance target, Invocation call) {
    String identifier = mappings.of(target.type()).identifierField().orElse("id");
    AbstractValue copied = AbstractValue.derivedFrom(AbstractValue.union(call.arguments()));
    Instance result = target;
    for (var field : target.fields().entrySet()) {
      if (!field.getKey().equals(identifier)
          && field.getValue().references().isEmpty()
          && target
              .type()
              .field(field.getKey())
              .filter(it -> !it.declaration().isFinal())
              .isPresent()) {
        result = result.with(field.getKey(), copied);
      }
    }
    return result;
  }
}
