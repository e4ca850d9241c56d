// Makes the names of the incident library visible in this feature's namespace.
#pragma once

namespace slack::incident {}

namespace slack::models {

using namespace incident;

}  // namespace slack::models
