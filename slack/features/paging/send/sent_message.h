// What is stored about a message that is later revised, polled or withdrawn.
#pragma once

#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "slack/features/paging/send/transmit.h"

namespace slack::paging {

struct NamedPage {
  std::string incident;
  std::string page;

  static auto fields(auto& self) { return std::tie(self.incident, self.page); }

  [[nodiscard]] PageRef ref() const { return {Home::from_name(incident).value_or(Home()), page}; }
};

// For a provider that revises messages, it is packed into PageOutcome::external_id.
struct SentMessage {
  std::string id;  // The provider's.
  bool has_channel = false;
  std::vector<NamedPage> pages{};  // These two are as in MessageContent.
  std::vector<NamedPage> unanswered{};

  static auto fields(auto& self) {
    return std::tie(self.id, self.has_channel, self.pages, self.unanswered);
  }

  [[nodiscard]] static SentMessage of(std::string id, const MessageContent& content) {
    const auto names_of = [](const std::vector<FoundPage>& pages) {
      std::vector<NamedPage> names;
      for (const FoundPage& one : pages) {
        if (one.page) names.push_back({one.incident.name(), one.page->id});
      }
      return names;
    };
    return {std::move(id), !content.channel().channel.empty(), names_of(content.pages),
            names_of(content.unanswered)};
  }
};

}  // namespace slack::paging
