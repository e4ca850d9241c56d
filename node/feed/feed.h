// What a stream reports: the log entries that concern it, and the messages for each of them.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/repository/read_view.h"

namespace node {

// The names of the server-sent events. docs/reference/http-api.md describes their data.
inline constexpr std::string_view kSetMessage = "set";
inline constexpr std::string_view kDeleteMessage = "delete";
inline constexpr std::string_view kIncidentMessage = "incident";
inline constexpr std::string_view kAlertMessage = "alert";
inline constexpr std::string_view kSyncedMessage = "synced";
inline constexpr std::string_view kEndMessage = "end";

struct FeedMessage {
  std::string_view event;  // A static string.
  std::string data;        // One line of JSON.
};

// The store as all streams see it at the end of one batch.
struct FeedSource {
  crdt::ReadView& repository;
  // By document key, so that many watchers share the work of formatting a change.
  std::map<std::string, FeedMessage> formatted{};
};

struct Feed {
  // A feed of documents starts with a snapshot, which is cheaper than reading the whole log. A feed
  // of records starts at the log's first row, which keeps them in their order of arrival.
  enum class Kind { kDocuments, kRecords };

  Kind kind = Kind::kDocuments;
  std::string prefix;   // Selects the keys of the documents or records.
  std::string filters;  // Describes whatever else `read` filters by.
  // Returns the messages for a key, for a reader that has reached log row `seq`.
  std::function<crdt::Result<std::vector<FeedMessage>>(FeedSource& source, const std::string& key,
                                                       std::uint64_t seq)>
      read;
  std::string document_prefix{};  // If set, a feed of records also reads these documents.
};

}  // namespace node
