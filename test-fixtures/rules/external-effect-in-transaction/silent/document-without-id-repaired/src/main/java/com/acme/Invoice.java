package com.acme;

import lombok.Data;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

@Data
@Document
class Invoice {
  @Id private String id;
  private String text;
}
