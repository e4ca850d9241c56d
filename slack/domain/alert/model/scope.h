// Makes the names of the incident library visible in the namespace of alerts.
#pragma once

namespace slack::incident {}

namespace slack::alerts {

using namespace incident;

}  // namespace slack::alerts
