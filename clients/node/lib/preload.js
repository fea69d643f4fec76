'use strict';
// Child processes, such as a runner's workers, load this through NODE_OPTIONS.

require('./hosts').refuseQueueHosts();
