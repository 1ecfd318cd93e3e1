package example.jpachangewithouttransaction;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import lombok.AllArgsConstructor;
import lombok.Data;
import lombok.NoArgsConstructor;

@Entity
@Data
@NoArgsConstructor
@AllArgsConstructor
public class ProcessedEvent {
  @Id @jakarta.persistence.GeneratedValue private Long id;
  private String eventId;
}
