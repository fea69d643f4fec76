exports.consume = async (event) => {
  for (const record of event.Records) {
    console.log(`The function got: ${record.body}`);
  }
};
