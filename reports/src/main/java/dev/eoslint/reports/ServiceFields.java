package dev.eoslint.reports;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.Site;
import java.io.IOException;
import java.util.Locale;

/** The fields of the JSON map that other repositories read. */
record ServiceFields(JsonGenerator json) {

  void service(Service service) throws IOException {
    json.writeStringField("module", service.module());
    JsonFields.strings(json, "names", service.names());
    json.writeBooleanField("deployed", service.deployed());
    JsonFields.objects(json, "writes", service.writes(), this::write);
    JsonFields.objects(json, "reads", service.reads(), this::read);
    JsonFields.objects(json, "transactionalIds", service.ids(), this::id);
  }

  private void write(Service.Write write) throws IOException {
    json.writeStringField("topic", write.topic());
    json.writeStringField("naming", Wording.identifier(write.naming()));
    json.writeBooleanField("transactional", write.transactional());
    where(write.servers(), write.site());
  }

  private void read(Service.Read read) throws IOException {
    json.writeStringField("topic", read.topic());
    json.writeStringField("naming", Wording.identifier(read.naming()));
    json.writeStringField("group", read.group());
    json.writeStringField("isolationLevel", read.isolation().name().toLowerCase(Locale.ROOT));
    JsonFields.strings(json, "pipelines", read.pipelines());
    where(read.servers(), read.site());
  }

  private void id(Service.Id id) throws IOException {
    json.writeStringField("id", id.text());
    json.writeStringField("naming", Wording.identifier(id.naming()));
    json.writeStringField("kind", Wording.identifier(id.kind()));
    json.writeBooleanField("production", id.production());
    where(id.servers(), id.site());
  }

  private void where(Servers servers, Site site) throws IOException {
    JsonFields.strings(json, "servers", servers.addresses());
    JsonFields.location(json, site);
  }
}
