#include "node/cli/common/since_option.h"

#include <algorithm>
#include <string>

#include "crdt/base/duration.h"
#include "node/audit/query.h"
#include "node/cli/common/machine_time.h"
#include "slack/base/text/ascii.h"

namespace node::cli {

crdt::Result<crdt::WallTime> parse_since(std::string_view text, crdt::WallTime now) {
  text = slack::trim(text);
  const auto instant = typed_instant(text, slack::Tense::kPast);
  if (!instant) return instant.error();
  if (const auto time = parse_audit_time(*instant)) return *time;
  if (const auto age = crdt::parse_duration(text)) return std::max<crdt::WallTime>(now - *age, {});
  return crdt::Error(std::string("--since must be ") + kSinceForms);
}

}  // namespace node::cli
