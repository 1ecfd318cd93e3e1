package example;

import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.annotation.Pointcut;
import org.springframework.stereotype.Component;

@Aspect
@Component
public class Swallowing {
  @Pointcut("execution(* example.*.quiet*(..))")
  void quiet() {}

  @Around("quiet() && !execution(* plain(..))")
  public Object guard(ProceedingJoinPoint call) {
    try {
      return call.proceed();
    } catch (Throwable e) {
      return null;
    }
  }
}
