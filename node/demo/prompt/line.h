// Parses one line of the demo's prompt or of a script into a DemoLine.
//
// Peers are numbered from 1. The error for an invalid line shows the correct form.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "crdt/base/result.h"

namespace node::cli {

struct BlankLine {};  // Empty, or a comment.

// The part before the ">": the acting user, and the peer that receives Slack's request.
struct AddressedLine {
  std::optional<std::string> user;
  int peer = 0;
};

// "1> /ir add x", "@bob 2> /ir list": a slash command sent to one peer.
struct SlackLine : AddressedLine {
  std::string command;  // "/ir"
  std::string text;
};

// "1> status :palm_tree:", "1> status clear"
struct EmojiLine : AddressedLine {
  std::string emoji;  // Empty clears the status.
};

// "@bob 1> connect": follows the consent link.
struct ConnectLine : AddressedLine {};

// "1> submit emoji=:pizza: name=ann at lunch": fills in the open modal.
struct SubmitLine : AddressedLine {
  std::map<std::string, std::string> fields;
};

// "1> press Undo"
struct PressLine : AddressedLine {
  std::string label;
};

// "1> say the disk is full", "1> say @muster list": posts a message in the channel.
struct SayLine : AddressedLine {
  std::string text;
};

// "1> pin", "1> pin disk": pins the newest message of a user that contains the text.
struct PinLine : AddressedLine {
  std::string text;
};

// "dm", "dm bob": shows a user's direct messages from the app.
struct DirectLine {
  std::optional<std::string> user;
};

// "channels": lists the channels that have messages.
struct ChannelsLine {};

// "profile", "profile bob"
struct ProfileLine {
  std::optional<std::string> user;
};

// "again 2": resends the last request unchanged, as a retry.
struct AgainLine {
  int peer = 0;
};

struct CutLine {
  std::pair<int, int> pair;
};

struct HealLine {
  std::optional<std::pair<int, int>> pair;  // If unset, heals every cut.
};

enum class PeerAction { kKill, kStart, kStop };

struct PeerLine {
  PeerAction action = PeerAction::kStart;
  int peer = 0;
};

// "slack down", "slack up"
struct OutageLine {
  bool down = false;
};

inline constexpr const char* kDemoAlert = "HighErrorRate";
inline constexpr const char* kDemoWarning = "SlowResponses";

// "alert 1", "alert 2 resolved DiskFull": Alertmanager notifies one peer.
struct AlertLine {
  int peer = 0;
  bool firing = true;
  std::string name = kDemoAlert;
  bool is_warning = false;  // Otherwise it is critical.
};

struct StatusLine {};
struct WaitLine {};
struct HelpLine {};
struct QuitLine {};

struct SleepLine {
  std::chrono::milliseconds time{0};
};

struct AsLine {
  std::string user;
};

struct ChannelLine {
  std::string name;  // Without the '#'.
};

// "channel": shows the current channel's messages.
struct ShowChannelLine {};

// Checks that the last answer contains this text. After "channel", waits for the text to appear.
struct ExpectLine {
  std::string text;
  bool wanted = true;
};

using DemoLine =
    std::variant<BlankLine, SlackLine, AgainLine, CutLine, HealLine, PeerLine, StatusLine, WaitLine,
                 HelpLine, QuitLine, SleepLine, AsLine, ChannelLine, ShowChannelLine, ExpectLine,
                 EmojiLine, ConnectLine, SubmitLine, ProfileLine, PressLine, SayLine, PinLine,
                 DirectLine, ChannelsLine, OutageLine, AlertLine>;

// `peers` is the number of peers.
[[nodiscard]] crdt::Result<DemoLine> parse_demo_line(std::string_view line, int peers);

// Returns the text that `help` prints.
[[nodiscard]] std::string_view demo_help();

}  // namespace node::cli
