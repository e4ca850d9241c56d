// One measurement for the metrics that are also written as CSV.
#pragma once

namespace slack {

enum class Metric {
  kRequestLifecycle,     // Milliseconds from a status event to its last Slack call.
  kEventParsing,         // Milliseconds.
  kQueueSize,            // Requests.
  kDeadLetterQueueSize,  // Requests.
  kPictureFetch,         // Milliseconds to download a picture from S3 or another source.
  kSlackApiLatency,      // Milliseconds.
  kOnboardedUsers,       // Users.
  kDatastoreSize,        // Bytes that all pairs take as users.json.
};

struct Sample {
  Metric metric = Metric::kRequestLifecycle;
  double value = 0;

  bool operator==(const Sample&) const = default;
};

}  // namespace slack
