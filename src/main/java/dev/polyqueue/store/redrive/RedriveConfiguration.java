package dev.polyqueue.store.redrive;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Wires the stores of tasks. */
@Configuration(proxyBeanMethods = false)
@Import({Transfer.Tables.class, SelectedMessageRepository.class, MoveTaskTable.class, BulkTable.class})
public class RedriveConfiguration {}
