'use strict';
// Child processes, such as a runner's workers, load this through NODE_OPTIONS, and worker threads through execArgv.

require('./hosts').refuseQueueHosts();
