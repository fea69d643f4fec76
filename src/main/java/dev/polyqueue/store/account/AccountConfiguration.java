package dev.polyqueue.store.account;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Wires the stores of this package. */
@Configuration(proxyBeanMethods = false)
@Import({DueMessageRows.class, AccountRows.class})
public class AccountConfiguration {}
