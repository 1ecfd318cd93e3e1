package ferry;

import org.springframework.boot.context.properties.ConfigurationProperties;

@ConfigurationProperties("ferry")
class Names {
  final Tx tx = new Tx();

  public Tx getTx() {
    return tx;
  }

  static class Tx {
    String prefix;

    public void setPrefix(String prefix) {
      this.prefix = prefix;
    }
  }
}
