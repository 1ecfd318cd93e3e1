package dev.eoslint.stores;

import java.util.Optional;
import java.util.regex.Pattern;

/** The edits that the comments in printed code ask for. A method is named as {@code Type.name}. */
record Remarks(String code) {

  boolean say(String words) {
    return code.contains(words);
  }

  /** Returns the declaration of the field that a class is to get. */
  Optional<String> addedField(String type) {
    return first("(@Autowired .*;) // a new field of " + type);
  }

  Optional<String> addedParameter(String method) {
    return after("Add a parameter to " + method + "(): ");
  }

  Optional<String> changedParameter(String method) {
    return after("Change the parameter of " + method + "() to: ");
  }

  /** Returns the attribute that a method's {@code @Transactional} is to get. */
  Optional<String> addedAttribute(String method) {
    return after("Add to the @Transactional of " + method + "(): ");
  }

  private Optional<String> after(String words) {
    return first("// " + Pattern.quote(words) + "(.*)");
  }

  private Optional<String> first(String line) {
    return Pattern.compile("(?m)^" + line + "$")
        .matcher(code)
        .results()
        .map(match -> match.group(1))
        .findFirst();
  }
}
