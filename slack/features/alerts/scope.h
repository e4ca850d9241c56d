// Makes the names of the incident library visible in this feature's namespace.
#pragma once

namespace slack::incident {}

namespace slack::alerts {

using namespace incident;

}  // namespace slack::alerts
