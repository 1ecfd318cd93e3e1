package ferry.kiosk;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication(scanBasePackages = "ferry")
public class Application {}
