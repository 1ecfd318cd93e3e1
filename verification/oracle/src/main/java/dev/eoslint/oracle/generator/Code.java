package dev.eoslint.oracle.generator;

/**
 * Statements, one to a line and not indented.
 *
 * @param checked whether they can throw a checked exception
 */
record Code(String text, boolean checked) {

  static final Code NONE = new Code("", false);

  /** Fills each {@code $} of the template with the next part. */
  static Code of(String template, Object... parts) {
    String[] pieces = template.split("\\$", -1);
    if (pieces.length != parts.length + 1) {
      throw new IllegalArgumentException(parts.length + " parts do not fit: " + template);
    }
    StringBuilder text = new StringBuilder(pieces[0]);
    boolean checked = false;
    for (int i = 0; i < parts.length; i++) {
      if (parts[i] instanceof Code code) {
        checked |= code.checked;
        text.append(code.text);
      } else {
        text.append(parts[i]);
      }
      text.append(pieces[i + 1]);
    }
    return new Code(text.toString(), checked);
  }

  Code then(Code next) {
    return of("$\n$", this, next);
  }

  Code withChecked(boolean throwsChecked) {
    return new Code(text, throwsChecked);
  }

  String throwsClause() {
    return checked ? " throws Exception" : "";
  }
}
