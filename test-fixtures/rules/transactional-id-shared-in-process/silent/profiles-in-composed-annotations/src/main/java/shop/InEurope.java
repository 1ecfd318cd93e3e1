package shop;

import org.springframework.context.annotation.Profile;

@Profile("eu")
public @interface InEurope {}
