// Parses one line of a scenario or of the demo's prompt. See docs/guides/scenarios.md.
//
// Peers are numbered from 1. The error for an invalid line shows the correct form.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "crdt/base/result.h"
#include "node/demo/language/people.h"

namespace node::cli {

inline constexpr int kDemoPeers = 3;
inline constexpr int kScenarioPeersMax = 26;  // Each needs a letter.
inline constexpr std::chrono::days kScenarioLengthMax{35};

struct BlankLine {};  // Empty, or a comment.

// The part before the ">": the acting user, and the peer that receives the request.
struct AddressedLine {
  std::optional<std::string> user;
  int peer = 0;  // Zero leaves the choice to the load balancer.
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
struct AgainLine : AddressedLine {};

// "phone", "phone bob"
struct PhoneLine {
  std::optional<std::string> user;
};

struct PhonesLine {};

// "@bob 2> ack": answers the newest page on a phone.
struct AnswerLine : AddressedLine {
  std::string verb;  // "ack", "snooze" or "escalate"
};

struct ApplyLine : AddressedLine {
  std::string file;

  // Whether `file` is the file's text, and not its name.
  [[nodiscard]] bool is_inline() const { return file.starts_with('{'); }
};

// "2> api PATCH /settings/retention {days: 400}"
struct ApiLine : AddressedLine {
  std::string method;
  std::string target;
  std::string body{};  // JSON, or empty.
};

// "heartbeat backup stops". Without a peer, its beats reach every side of a partition.
struct HeartbeatLine {
  enum class Job { kBeats, kStops, kFails };

  std::string name;
  Job job = Job::kBeats;
  int peer = 0;
};

struct GrantLine : AddressedLine {
  std::string name;
  std::string role;
};

struct RevokeLine : AddressedLine {
  std::string name;
};

// "2> access bob": tries the tokens that were granted under this name.
struct AccessLine : AddressedLine {
  std::string name;
};

struct PeersLine {
  int count = 0;
};

// "begin 2027-03-01 03:00 Europe/Berlin"
struct BeginLine {
  std::optional<std::chrono::sys_days> date;
  std::optional<std::chrono::weekday> weekday;
  std::chrono::seconds clock{0};  // Since midnight.
  std::string zone = "UTC";
};

struct FinallyLine {};

using PeerSet = std::set<int>;
using Sides = std::vector<PeerSet>;

// "no samples"
struct NoSamplesLine {};

// "providers slack ntfy", "providers ntfy on 2 3"
struct ProvidersLine {
  std::set<std::string> names;
  PeerSet peers{};  // If empty, all that no such line names.
};

// "site oslo 1 2"
struct SiteLine {
  std::string name;
  PeerSet peers;
};

// "site oslo down", "site oslo up"
struct SiteOutageLine {
  std::string name;
  bool down = false;
};

// "1 2", "1 2 | 3 4", "1 -> 2"
struct LinkSet {
  PeerSet from;
  PeerSet to;
  bool is_one_way = false;

  bool operator==(const LinkSet&) const = default;
};

struct CutLine {
  LinkSet links;
};

struct HealLine {
  std::optional<LinkSet> links;  // If unset, heals every cut.
};

struct PartitionLine {
  Sides sides;  // A single side is cut off from all other peers.
  bool is_unnoticed = false;
};

struct LatencyLine {
  LinkSet links;
  std::chrono::milliseconds delay{0};
};

struct ClockLine {
  int peer = 0;
  std::chrono::seconds ahead{0};
};

struct DiskLine {
  int peer = 0;
  bool is_full = false;
};

// The addressed peer invites the new one.
struct AddPeerLine : AddressedLine {};

struct RemovePeerLine : AddressedLine {
  int leaver = 0;
  bool force = false;
};

// With kPowerOff, the machine resets no connection.
enum class PeerAction { kKill, kStart, kStop, kFreeze, kThaw, kPowerOff };

struct PeerLine {
  PeerAction action = PeerAction::kStart;
  int peer = 0;
};

// As a provider, Slack has this name.
inline constexpr const char* kSlackProvider = "slack";

// "slack down", "provider twilio up"
struct OutageLine {
  bool down = false;
  std::string provider = kSlackProvider;
};

inline constexpr const char* kDemoAlert = "HighErrorRate";
inline constexpr const char* kDemoWarning = "SlowResponses";

// "alert 1", "2> alert resolved DiskFull service=db": Alertmanager notifies one peer.
struct AlertLine : AddressedLine {
  bool firing = true;
  std::string name = kDemoAlert;
  bool is_warning = false;  // Otherwise it is critical.
  std::map<std::string, std::string> labels{};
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
  std::string name;        // Without the '#'.
  bool is_prefix = false;  // Selects the newest channel whose name starts so.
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
                 DirectLine, ChannelsLine, OutageLine, AlertLine, PhoneLine, PhonesLine, AnswerLine,
                 ApplyLine, GrantLine, RevokeLine, AccessLine, PeersLine, BeginLine, FinallyLine,
                 PartitionLine, LatencyLine, ClockLine, DiskLine, AddPeerLine, RemovePeerLine,
                 ApiLine, HeartbeatLine, NoSamplesLine, ProvidersLine, SiteLine, SiteOutageLine>;

template <class... Kinds>
[[nodiscard]] bool is_line(const DemoLine& line) {
  return (std::holds_alternative<Kinds>(line) || ...);
}

// Whether the line can stand only before the first step.
[[nodiscard]] inline bool is_head_line(const DemoLine& line) {
  return is_line<PeersLine, BeginLine, NoSamplesLine, ProvidersLine>(line);
}

// Returns nullptr unless the line sends a request to a peer.
[[nodiscard]] AddressedLine* address_in(DemoLine& line);

// What earlier lines have declared.
struct LineScope {
  int peers = kDemoPeers;  // The highest number, which can be that of a removed peer.
  Cast cast = sample_cast();
};

// Removes a leading "try", and returns whether there was one.
bool take_try(std::string_view& line);

[[nodiscard]] crdt::Result<DemoLine> parse_demo_line(std::string_view line, const LineScope& scope);

// Returns the text that `help` prints.
[[nodiscard]] std::string_view demo_help();

}  // namespace node::cli
