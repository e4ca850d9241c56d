// Makes the names of the incident and on-call libraries visible in this feature's namespace.
#pragma once

namespace slack::incident {}
namespace slack::oncall {}

namespace slack::paging {

using namespace incident;
using namespace oncall;

}  // namespace slack::paging
