package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Val;

/**
 * The model checker's model of a constant set or map, such as a table of the allowed statuses. A
 * lookup gets the exact answer only if its key is a known constant.
 *
 * @param plain what it is for any other key
 */
record EnumTable(Val plain, Val content) implements Model {
  @Override
  public Val answer(LibraryCall call) {
    LibraryCall lookup =
        new LibraryCall(
            call.op(),
            call.argument(0) instanceof Literal ? content : plain,
            call.arguments(),
            call.host());
    return LibraryModels.call(lookup).orElseGet(lookup::derived);
  }
}
