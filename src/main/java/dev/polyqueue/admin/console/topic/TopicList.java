package dev.polyqueue.admin.console.topic;

import java.util.List;

record TopicList(List<TopicView> topics) {}
