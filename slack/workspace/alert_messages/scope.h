// Makes the names of the incident library visible in the namespace of alert messages.
#pragma once

namespace slack::incident {}

namespace slack::alert_messages {

using namespace incident;

}  // namespace slack::alert_messages
