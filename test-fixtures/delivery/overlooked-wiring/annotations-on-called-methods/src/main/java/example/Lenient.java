package example;

import com.vendor.aop.Quietly;

@Quietly
public @interface Lenient {}
