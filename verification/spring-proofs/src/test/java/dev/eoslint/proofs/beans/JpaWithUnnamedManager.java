package dev.eoslint.proofs.beans;

import jakarta.persistence.EntityManager;
import java.util.function.Consumer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class JpaWithUnnamedManager implements Consumer<String> {
  private final KafkaTemplate<String, String> kafka;
  private final EntityManager entities;

  JpaWithUnnamedManager(KafkaTemplate<String, String> kafka, EntityManager entities) {
    this.kafka = kafka;
    this.entities = entities;
  }

  @Transactional
  @Override
  public void accept(String id) {
    entities
        .createNativeQuery("MERGE INTO done KEY (id) VALUES (?)")
        .setParameter(1, id)
        .executeUpdate();
    kafka.sendDefault(id);
  }
}
