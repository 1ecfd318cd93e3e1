package example;

import lombok.experimental.UtilityClass;

@UtilityClass
public class Topics {
  public final String CLOSINGS = "closings";
}
