// The incident that shows an alert and holds its pages, or else the alert's service.
//
// A service's home is named "service/<name>", and its pages are in "pages/service/<name>".
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/documents.h"

namespace slack::incident {

inline constexpr std::string_view kServiceHome = "service";

class Home {
 public:
  Home() = default;
  // Every incident is a home.
  Home(ChannelId incident) : id_(std::move(incident)) {}

  [[nodiscard]] static Home of_service(std::string name) {
    return ChannelId{std::string(kServiceHome), std::move(name)};
  }
  [[nodiscard]] static std::optional<Home> from_name(std::string_view name) {
    return ChannelId::from_name(name);
  }
  [[nodiscard]] static std::optional<Home> from_key(std::string_view key) {
    return ChannelId::from_key(key);
  }

  [[nodiscard]] bool is_service() const { return id_.installation == kServiceHome; }
  [[nodiscard]] bool is_placeholder() const { return !is_service() && id_.is_placeholder(); }
  // Returns "" for an incident.
  [[nodiscard]] std::string service() const { return is_service() ? id_.channel : ""; }
  // Under a service's id, there is only an empty incident that nobody has declared.
  [[nodiscard]] const ChannelId& as_incident() const { return id_; }

  [[nodiscard]] std::string name() const { return id_.name(); }
  [[nodiscard]] std::string pages_key() const {
    return id_.key(is_service() ? documents::kServicePages.prefix : documents::kIncident.prefix);
  }

  auto operator<=>(const Home&) const = default;

 private:
  ChannelId id_;
};

}  // namespace slack::incident
