package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an annotation asks of a client.
 *
 * @param name the group or client id, which selects a block of the configuration
 * @param defaults what the configuration overrides
 * @param overrides what overrides the configuration
 * @param complete whether the keys of all overrides are known
 */
record ClientRequest(
    ClientRole role,
    Optional<Members.Text> name,
    List<Entry> defaults,
    List<Entry> overrides,
    boolean complete) {

  /**
   * One setting.
   *
   * @param spelling the member that stands for {@code key}, or the key itself
   */
  record Entry(String key, String spelling, Members.Text value) {

    Setting in(SpringProperties view) {
      Value resolved = value.in(view);
      // What a placeholder finds in a file is changed there.
      Site site =
          resolved
              .innermostOrigin()
              .filter(origin -> !origin.isInCode() && isOnePlaceholder())
              .orElse(value.site());
      return new Setting(key, resolved, site, site.isInCode() ? spelling : key, false);
    }

    private boolean isOnePlaceholder() {
      return value.written().filter(LibraryName.SINGLE_PLACEHOLDER::matches).isPresent();
    }
  }

  static ClientRequest of(ClientRole role, Optional<Members.Text> name) {
    return new ClientRequest(role, name, List.of(), List.of(), true);
  }

  ClientRequest withDefault(String key, String spelling, Optional<Members.Text> value) {
    return new ClientRequest(role, name, with(defaults, key, spelling, value), overrides, complete);
  }

  ClientRequest withOverride(String key, String spelling, Optional<Members.Text> value) {
    return new ClientRequest(role, name, defaults, with(overrides, key, spelling, value), complete);
  }

  ClientRequest incomplete() {
    return new ClientRequest(role, name, defaults, overrides, false);
  }

  /**
   * Returns this request with the {@code properties} of {@code annotation}, which win over all
   * else.
   */
  ClientRequest withPropertiesOf(Members annotation, Execution at) {
    ClientRequest request = this;
    for (AnnotationValue element : annotation.elements("properties").toList()) {
      Optional<Members> property = Members.nested(element);
      Optional<String> key =
          property.flatMap(each -> each.text(at, "name")).flatMap(Members.Text::written);
      request =
          key.isPresent()
              ? request.withOverride(
                  key.get(), key.get(), property.flatMap(each -> each.text(at, "value")))
              : request.incomplete();
    }
    return request;
  }

  private static List<Entry> with(
      List<Entry> entries, String key, String spelling, Optional<Members.Text> value) {
    return Stream.concat(
            entries.stream(), value.stream().map(text -> new Entry(key, spelling, text)))
        .toList();
  }
}
