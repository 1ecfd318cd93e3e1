package orchard;



@org.springframework.boot.autoconfigure.SpringBootApplication
public class Farm {}
