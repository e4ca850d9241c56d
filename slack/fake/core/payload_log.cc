#include "slack/fake/core/payload_log.h"

#include "slack/base/json/json_reader.h"

namespace slack::fake {

void PayloadLog::add(std::string_view type, std::string_view source,
                     const nlohmann::json& payload) {
  if (!setup_.record_payloads) return;
  all_.push_back({std::string(type), std::string(source), json_text(payload)});
}

}  // namespace slack::fake
