// Builds a message from lines and buttons, within Slack's limits whatever it is given.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "slack/incident/change/draft.h"
#include "slack/outbound/blocks.h"

namespace slack::incident {

class MessageBuilder {
 public:
  // The first line also becomes the notification text. Returns false, and adds nothing, if the
  // message is full. Room always remains for a few last_line(), buttons() and footer() calls.
  bool line(std::string text);
  // Adds a short line, also to a full message.
  void last_line(std::string text);
  // Adds a row of buttons. An offer whose value is too long for a button is left out.
  void buttons(const std::vector<Offer>& offers, bool first_is_primary = false);
  void footer(std::string text);

  void set_fallback(std::string text) { message_.fallback = std::move(text); }
  [[nodiscard]] Message finish();

 private:
  void append(std::string text, std::size_t chars);

  Message message_;
  std::string footer_;
  std::size_t section_chars_ = 0;
  std::size_t total_chars_ = 0;
};

// Makes the buttons act on this incident even after another has followed it in its channel. A
// message that is shown outside that channel also needs `channel`.
void bind_buttons(Message& message, const ChannelId& incident, const std::string& channel = {});

}  // namespace slack::incident
